export { interviewTextJobHandlers as interviewJobHandlers } from './reading/text-handlers.ts';
