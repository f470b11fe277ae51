/** These steps follow `src/cli/setup.ts` and the guides in `docs/setup`. */
import './add-bot.css';
import { Link, useSearchParams } from 'wouter';
import { Markdown } from '../components/Markdown.tsx';
import { Page } from '../components/Page.tsx';

const ICON_STEP = 'upload `assets/bot-icon.png` as the icon. Setup prints its full path.';

const STEPS = {
  Discord: [
    'Create an application in the [Discord developer portal](https://discord.com/developers/applications).',
    'Under **Bot**, turn on **Message Content Intent**, so that Quorum can follow an interview. Press **Reset Token**, and copy the token.',
    'In a terminal, run `npm run setup`, choose Discord, and paste the token. Setup checks it and saves it.',
    `Under **Bot**, ${ICON_STEP}`,
    'Stop Quorum with Ctrl+C, and run `npm start` again.',
    'Open the install link that it prints, and choose your server. You need the Manage Server permission there.',
  ],
  Slack: [
    'In a terminal, run `npm run setup` and choose Slack. It prints the app’s manifest.',
    'In [Slack’s app settings](https://api.slack.com/apps), choose **Create New App**, then **From a manifest**, and paste it.',
    'Install the app in your workspace, and give setup the **Bot User OAuth Token**, which starts with `xoxb-`.',
    'Under **Basic Information**, generate an app-level token with the `connections:write` scope, and give setup that too.',
    `On the same page, under **Display Information**, ${ICON_STEP}`,
    'Stop Quorum with Ctrl+C, and run `npm start` again.',
    'Type `/invite @quorum` in your group’s channel. In Slack, every command starts with `/quorum`, as in `/quorum daily`.',
  ],
};
const LAST_STEP =
  'Press **Set up** under the bot’s greeting, and submit the form. The first daily question appears at once.';

export default function AddBotPage() {
  const [params] = useSearchParams();
  const platform = params.get('platform') === 'slack' ? 'Slack' : 'Discord';
  return (
    <Page
      title="Add to Discord or Slack"
      description="Your group gets a daily question, simulations, interviews with each other and a weekly leaderboard. You run the bot yourself, and it needs no public address."
      className="add-bot"
    >
      <nav className="link-tabs" aria-label="Platform">
        {Object.keys(STEPS).map((name) => (
          <Link
            key={name}
            href={`/add-bot?platform=${name.toLowerCase()}`}
            replace
            aria-current={name === platform ? 'page' : undefined}
          >
            {name}
          </Link>
        ))}
      </nav>
      <section className="card stack" aria-label="Steps">
        <p className="hint">
          Run the commands in your clone of Quorum. If you installed the package, run{' '}
          <code>quorum setup</code> and <code>quorum start</code> instead.
        </p>
        <Markdown source={[...STEPS[platform], LAST_STEP].map((step) => `1. ${step}`).join('\n')} />
      </section>
      <section className="card prose">
        <h2>Before you invite your group</h2>
        <p>
          Quorum has not yet run against the real {platform}, so go through the checklist in{' '}
          <code>docs/setup/first-run.md</code>. The bot answers only while Quorum is running. To keep it
          online, see <code>docs/operations/hosting.md</code>.
        </p>
        <p>
          Interviews run in threads, where members draw by sharing a screen or posting a photo. To give them
          the whiteboard and the interviewer’s room too, share this web app, as <code>docs/setup/web.md</code>{' '}
          describes.
        </p>
      </section>
    </Page>
  );
}
