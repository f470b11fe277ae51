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

function FullAppInstructions() {
  // `tools/build-demo.ts` adds this tag if it knows where the repository is.
  const repository = document.querySelector<HTMLMetaElement>('meta[name=repository]')?.content;
  return (
    <>
      <p>
        This demo runs entirely in your browser, and keeps your drafts and progress only there. The full app
        adds a daily question, mock interviews, a study plan, quizzes, graded coding exercises and an exam. It
        also works as a Discord or Slack bot, which leads your group through the course, one unit a week.
      </p>
      <p>
        It is free and runs on your own computer.{' '}
        {repository ? (
          <>
            Download or clone it from <a href={repository}>{repository}</a>.
          </>
        ) : (
          'Ask whoever shared this demo for a copy of the Quorum repository.'
        )}{' '}
        With Node.js 20.9 or later, run this in its folder, and open the address that it prints:
      </p>
      <pre>{'npm ci\nnpm start'}</pre>
      <p>
        There, <strong>Try an example group</strong> shows the bot at work, and{' '}
        <strong>Add to Discord or Slack</strong> brings it to your own group.
      </p>
    </>
  );
}
