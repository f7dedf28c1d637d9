import { systemClock, type ClientContext, type Clock } from '@wardkeep/client/internal';
import type { RunningFederation } from '../../harness/index.js';
import { joinedDevice } from './people.js';

/** How soon a node notices that its clock was shifted, milliseconds. */
const NOTICED_MS = 60;

/** Lets time pass for all nodes and devices of a federation at once, without waiting for it. */
export class SharedTime {
  #shiftMs = 0;

  /** Of the devices; it goes with those of the nodes. */
  readonly clock: Clock = { ...systemClock, now: () => Date.now() + this.#shiftMs };

  /** @param federation - whose nodes */
  constructor(private readonly federation: RunningFederation) {}

  /** By how much all clocks are ahead of real time, milliseconds. */
  get shiftMs(): number {
    return this.#shiftMs;
  }

  /** A device that has joined, with this clock. */
  device(options: Parameters<typeof joinedDevice>[1] = {}): Promise<ClientContext> {
    return joinedDevice(this.federation, { ...options, clock: this.clock });
  }

  /** Shifts this process's own clock while a command runs in it. The nodes must run in this process too. */
  async during<T>(command: () => Promise<T>): Promise<T> {
    const [realNow, shiftMs] = [Date.now.bind(Date), this.#shiftMs];
    Date.now = () => realNow() + shiftMs;
    await this.pass(-shiftMs);
    try {
      return await command();
    } finally {
      Date.now = realNow;
      await this.pass(shiftMs);
    }
  }

  /** Moves all clocks ahead. */
  async pass(ms: number): Promise<void> {
    this.#shiftMs += ms;
    for (const node of this.federation.nodes) node.shiftClock(this.#shiftMs);
    await systemClock.sleep(NOTICED_MS);
  }
}
