/** Runs the wallet calls of one store one at a time, so that a double tap makes one backup or claim. */
import { createStoreQueue } from '../core/state/store-queue.js';

export const inTurn = createStoreQueue();
