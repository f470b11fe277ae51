import { Page } from '../components/Page.tsx';

export default function FullAppPage() {
  return (
    <Page title="Get the full app">
      <div className="card prose">
        <FullAppInstructions />
      </div>
    </Page>
  );
}

export function FullAppInstructions() {
  return (
    <>
      <p>
        This demo runs entirely in your browser, and keeps your drafts and progress only there. The full app
        adds quizzes with spaced repetition, a study plan, lesson search, graded coding exercises, mock
        interviews and an exam. It also works as a Discord or Slack bot.
      </p>
      <p>
        With Node.js 20 or later, run this in a copy of the Quorum repository, and then open the address it
        prints:
      </p>
      <pre>npm ci && npm start</pre>
    </>
  );
}
