/** The entry point of the static demo, which has only the views that need no server. See `tools/build-demo.ts`. */
import './shell/base.css';
import { callDemoEndpoint } from './demo/endpoints.ts';
import { answerEndpointsLocally } from './lib/api.ts';
import { mountApp } from './shell/mount.tsx';
import { Shell } from './shell/Shell.tsx';

answerEndpointsLocally(callDemoEndpoint);
mountApp(<Shell />);
