import type { MessageBlock } from '../../../chat/index.ts';

export const createDesignFileBlock = (designText: string): MessageBlock => ({
  kind: 'file',
  name: 'design.txt',
  title: 'Design text',
  bytes: new TextEncoder().encode(designText),
});
