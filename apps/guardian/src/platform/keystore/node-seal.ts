import type { RootKey } from './root-key.js';

/** Opens and seals the node that this process runs. */
export abstract class NodeSeal {
  /** Whether it runs without its keys. */
  abstract readonly isSealed: boolean;

  /**
   * Lets the node work: builds its application with the keys that a root key opens.
   *
   * @param root - Wiped when it is not needed any more.
   * @throws StartError as a start does; the node then stays sealed.
   */
  abstract open(root: RootKey): Promise<void>;

  /** Wipes the keys at once and ends the application; from now on the node answers little more than how to open it. */
  abstract seal(): void;

  /** After {@link seal}: makes the guardian's other processes seal themselves before their next request. */
  abstract sealOthers(): Promise<void>;
}
