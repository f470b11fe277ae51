import { Hash, Lock, Plus } from 'lucide-react';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { isGuestId } from '../../src/chat/guest-sessions.ts';
import { Dialog } from '../components/Dialog.tsx';
import { TextForm } from '../components/TextForm.tsx';
import { requestJsonWithRetry } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import {
  addChannel,
  formatChannelTitle,
  getConversationPath,
  isPrivateChannel,
  useChatStore,
} from './store.ts';

interface ChannelListProps {
  readonly channels: readonly string[];
  readonly currentChannel: string;
  onNavigate?(): void;
}

const MAX_CHANNEL_NAME_LENGTH = 32;

export function ChannelList({ channels, currentChannel, onNavigate }: ChannelListProps) {
  const { me } = useSession();
  const unreadCounts = useChatStore((state) => state.unreadCounts);
  const [, navigate] = useLocation();
  const [isAdding, setAdding] = useState(false);

  async function createChannel(typedName: string) {
    const { name } = await requestJsonWithRetry<{ name: string }>('api/channels', { name: typedName });
    addChannel(name);
    setAdding(false);
    navigate(getConversationPath({ channel: name }));
    onNavigate?.();
  }

  return (
    <nav className="channel-list" aria-label="Channels">
      {channels.map((channel) => {
        const unread = unreadCounts.get(channel) ?? 0;
        return (
          <Link
            key={channel}
            href={getConversationPath({ channel })}
            aria-current={channel === currentChannel ? 'page' : undefined}
            onClick={onNavigate}
          >
            {isPrivateChannel(channel) ? <Lock /> : <Hash />}
            <span className="name">{formatChannelTitle(channel).replace(/^#/, '')}</span>
            {unread > 0 && (
              <span className="badge info">
                {unread > 99 ? '99+' : unread}
                <span className="sr-only"> new</span>
              </span>
            )}
          </Link>
        );
      })}
      {!isGuestId(me.id) && (
        <button type="button" className="ghost" onClick={() => setAdding(true)}>
          <Plus />
          Add a channel
        </button>
      )}
      {isAdding && (
        <Dialog title="Add a channel" onClose={() => setAdding(false)}>
          <TextForm
            label="Name"
            hint="Use letters, numbers, and hyphens, as in system-design."
            maxLength={MAX_CHANNEL_NAME_LENGTH}
            submitLabel="Add"
            onSubmit={createChannel}
          />
        </Dialog>
      )}
    </nav>
  );
}
