/** Tells a visitor of the static demo how to get what it lacks. */
import { Link } from 'wouter';

/** It belongs inside a sentence. */
export const FullAppLink = () => <Link href="/full-app">the full app</Link>;
