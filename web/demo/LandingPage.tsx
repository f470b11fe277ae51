import { FullAppLink } from '../components/FullAppLink.tsx';
import { Shortcuts } from '../components/Shortcuts.tsx';
import { Welcome } from '../shell/Welcome.tsx';

export default function LandingPage() {
  return (
    <Welcome>
      <Shortcuts />
      <p className="hint">
        This demo keeps your progress in your browser. Interviews, quizzes and the exam need <FullAppLink />.
      </p>
    </Welcome>
  );
}
