/** What the playground's servers tell its pages. */

export const ROLES = ['owner', 'phone', 'heir', 'guardian'] as const;
export type Role = (typeof ROLES)[number];

export interface Mail {
  readonly from: string;
  readonly to: string;
  readonly subject: string;
  readonly text: string;
}

/** How one person's device starts. */
export interface DeviceSetup {
  /** The fragment of the first page, such as the code on a kit. */
  readonly link: string;
  /** The device state, for an owner who has enrolled already. */
  readonly keys?: string;
  readonly login?: { readonly name: string; readonly password: string };
  /** Text for empty fields, by the beginning of their English label. */
  readonly answers: Readonly<Record<string, string>>;
}

export interface PlaygroundView {
  readonly skippedMs: number;
  readonly guardians: readonly { readonly name: string; readonly isUp: boolean }[];
  readonly people: readonly (Pick<DeviceSetup, 'answers'> & {
    readonly role: Role;
    readonly origin: string;
    readonly mail: readonly Mail[];
  })[];
}
