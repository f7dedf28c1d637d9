/** `npm start`: the playground on the built programs. */
import { runPlayground } from './run-playground.js';

await runPlayground();
