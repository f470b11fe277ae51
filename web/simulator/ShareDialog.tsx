import { Send } from 'lucide-react';
import { type SubmitEvent, use, useId, useState } from 'react';
import { Link } from 'wouter';
import { CopyField } from '../components/CopyField.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { ConnectionError } from '../lib/http.ts';
import { SessionContext } from '../lib/session.ts';

interface ShareDialogProps {
  /** The app path of the run. */
  readonly path: string;
  /** The chat command that reproduces the run. */
  readonly command: string | undefined;
  onClose(): void;
}

export function ShareDialog({ path, command, onClose }: ShareDialogProps) {
  const session = use(SessionContext);
  return (
    <Dialog title="Share this run" className="share" hasUnsavedInput={false} onClose={onClose}>
      <div className="stack">
        {session && session.channels.length > 0 && command && (
          <PostForm channels={session.channels} command={command} />
        )}
        <CopyField label="Link to this moment" text={new URL(path.slice(1), document.baseURI).href} />
        {command && <CopyField label="Command for Discord or Slack" text={command} />}
      </div>
    </Dialog>
  );
}

function PostForm({ channels, command }: { readonly channels: readonly string[]; readonly command: string }) {
  const id = useId();
  const [channel, setChannel] = useState(channels[0] ?? '');
  const [status, setStatus] = useState<'idle' | 'posting' | 'posted' | 'failed'>('idle');
  const post = async (event: SubmitEvent) => {
    event.preventDefault();
    if (status === 'posting' || status === 'posted') return;
    setStatus('posting');
    try {
      const { sendChatMessage } = await import('../chat/outbox.ts');
      // The outbox keeps retrying while the connection is down.
      void sendChatMessage({ channel }, command);
      setStatus('posted');
    } catch {
      setStatus('failed');
    }
  };
  return (
    <form className="stack" onSubmit={post}>
      <label htmlFor={id}>Post to a channel</label>
      <div className="toolbar">
        <select
          id={id}
          value={channel}
          disabled={status === 'posting'}
          onChange={({ target }) => {
            setChannel(target.value);
            setStatus('idle');
          }}
        >
          {channels.map((name) => (
            <option key={name} value={name}>
              #{name}
            </option>
          ))}
        </select>
        <button type="submit" className="primary" aria-busy={status === 'posting'}>
          <Send /> Post
        </button>
      </div>
      {status === 'posted' && (
        <p role="status">
          The run is on its way. <Link href={`/chat/${encodeURIComponent(channel)}`}>Open #{channel}</Link>
        </p>
      )}
      {status === 'failed' && <ErrorMessage error={new ConnectionError()} />}
    </form>
  );
}
