/** What the playground's servers and its pages tell each other. */

export const ROLES = ['owner', 'phone', 'heir', 'guardian'] as const;
export type Role = (typeof ROLES)[number];

/** The letter is drawn by the portal, on a copy of the device that printed it. */
export const DEVICES = [...ROLES, 'letter'] as const;
export type Device = (typeof DEVICES)[number];

/** The roles that have numbered steps. */
export type Scene = Exclude<Role, 'guardian'>;

/** The number of a scene's steps that are done. A claim that the owner has stopped has no next step. */
export type StepsDone = number | 'stopped';

/** An email, or a guardian's SMS. */
export interface Mail {
  readonly from: string;
  readonly to: string;
  readonly subject: string;
  readonly text: string;
}

/** How one device starts. */
export interface DeviceSetup {
  /** A device that was prepared under another id is erased first. */
  readonly id: string;
  /** The fragment of the first page, such as the code on a slip. */
  readonly link: string;
  /** The device state, for an owner who has enrolled already. */
  readonly keys?: string;
  readonly login?: { readonly name: string; readonly password: string };
  /** Text for empty fields, by the beginning of their English label. */
  readonly answers: Readonly<Record<string, string>>;
}

/** What the owner's phone tells about her enrolment. */
export interface OwnerReport {
  /** The id of its setup. */
  readonly id: string;
  /** The device state. */
  readonly keys: string | null;
  readonly isPastWelcome: boolean;
  /** The visitor has replaced the sample. The playground does not learn with what. */
  readonly hasOwnMemorable: boolean;
}

export interface PlaygroundView {
  readonly skippedMs: number;
  readonly guardians: readonly { readonly name: string; readonly isUp: boolean }[];
  readonly fingerprint: readonly string[];
  /** The people whom a guardian may meet, as their documents name them. */
  readonly documents: readonly string[];
  readonly stepsDone: Readonly<Record<Scene, StepsDone>>;
  /** The new phone is missing until the owner has enrolled. */
  readonly devices: readonly (Pick<DeviceSetup, 'id' | 'answers'> & {
    readonly name: Device;
    readonly origin: string;
    readonly mail: readonly Mail[];
  })[];
}
