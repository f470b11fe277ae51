#!/usr/bin/env bash
# ai 7.1.4 with @ai-sdk/anthropic 4.0.119: `maxOutputTokens` is no upper bound once `reasoning` is set. For a model with a
# thinking budget, the provider adds a share of the model's own maximum to it, without a warning. The OpenAI provider sends
# the limit as given, so a spending cap that relies on it holds with one provider and not with the other.
# Seen, for a limit of 1,000: `openai: 1000, 0 warnings` and `anthropic: 39400, 0 warnings`.
# Needs the npm registry; no request leaves the process. Exits with status 0 while this is so.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm install --silent --prefix . ai@7.1.4 @ai-sdk/anthropic@4.0.119 @ai-sdk/openai@4.0.133 zod@4.6.7

cat > try.mjs <<'JS'
import { createAnthropic } from '@ai-sdk/anthropic';
import { createOpenAI } from '@ai-sdk/openai';
import { generateText } from 'ai';

let sent;
async function fetch(_url, { body }) {
  sent = JSON.parse(body);
  return Response.json({ type: 'message', content: [], output: [], usage: { input_tokens: 1, output_tokens: 1 } });
}
const models = {
  openai: createOpenAI({ apiKey: 'none', fetch })('gpt-5'),
  anthropic: createAnthropic({ apiKey: 'none', fetch })('claude-sonnet-4-5'),
};
for (const [name, model] of Object.entries(models)) {
  const { warnings } = await generateText({ model, prompt: 'Hello.', maxOutputTokens: 1000, reasoning: 'high' });
  console.log(`${name}: ${sent.max_output_tokens ?? sent.max_tokens}, ${warnings.length} warnings`);
}
JS
seen=$(node try.mjs)
echo "$seen"
[ "$seen" = "openai: 1000, 0 warnings
anthropic: 39400, 0 warnings" ]
