/** The people of one run of the playground, from its start until “Start over”: their devices, papers and addresses. */
import { clientContext, deviceOverview, memoryStore } from '@wardkeep/client/internal';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { encodePaperCode, type IdentityInput, identityInputOf, parseInvite } from '@wardkeep/protocol/internal';
import { randomUUID } from 'node:crypto';
import type { DevNode } from '../demo/dev-node.js';
import { addOperator } from '../demo/dev-operator.js';
import { enrolDeceased, enrolOwner } from './enrol-people.js';
import { DECEASED, HEIR, OPERATOR, OWNER, SEEDS } from './sample-people.js';
import type { Device, DeviceSetup, OwnerReport } from './views.js';

/** Each skipped wait brings the invite's end a week nearer. */
const INVITE = { uses: 1000, expiresInSeconds: 365 * 86_400 };
const MEMORABLE = { 'Memorable information': OWNER.memorable };
const ENROLMENT = {
  'Your given names': OWNER.identity.givenNames,
  'Your surname': OWNER.identity.surname,
  'Your date of birth': OWNER.identity.dateOfBirth,
  'Wallet seed': SEEDS.owner,
  ...MEMORABLE,
  'Type it again': OWNER.memorable,
  'Phone or email': OWNER.mail,
};

interface Cast {
  readonly invite: string;
  readonly fingerprint: readonly string[];
  readonly deceased: { readonly keys: string; readonly phrase: string };
  readonly operator: { readonly password: string; readonly mail: string };
}

/** The owner as she has enrolled, which may differ from the sample. */
interface EnrolledOwner {
  readonly keys: string;
  readonly identity: IdentityInput;
  readonly mail: string | undefined;
  readonly hasOwnMemorable: boolean;
  /** The visitor has left the enrolment to the playground. */
  readonly isSkipped: boolean;
}

type Setups = Partial<Record<Device, DeviceSetup & { readonly mail?: string | undefined }>>;

export class Story {
  readonly #id = randomUUID();
  #owner: EnrolledOwner | null = null;
  #isPastWelcome = false;
  #hasSeenKit = false;

  private constructor(private readonly cast: Cast) {}

  /** Enrols the deceased, and invites the owner. */
  static async begin(first: DevNode, fingerprint: readonly string[]): Promise<Story> {
    const { code: invite } = await first.console.send('createInvite', { body: INVITE });
    const [deceased, password] = await Promise.all([enrolDeceased(invite), addOperator(first, OPERATOR)]);
    const operator = { password, mail: `${OPERATOR}@${first.mailDomain}` };
    return new Story({ invite, fingerprint, deceased, operator });
  }

  get fingerprint(): readonly string[] {
    return this.cast.fingerprint;
  }

  get isEnrolled(): boolean {
    return this.#owner !== null;
  }

  get people(): readonly IdentityInput[] {
    return [this.#owner?.identity ?? OWNER.identity, HEIR.identity, DECEASED.identity];
  }

  /** Of the three steps: the welcome, the backup and the kit. */
  get enrolmentStepsDone(): number {
    if (this.#owner === null) return this.#isPastWelcome ? 1 : 0;
    return this.#owner.isSkipped || this.#hasSeenKit ? 3 : 2;
  }

  /** Follows the visitor's enrolment. Her first backup is the one that the new phone recovers. */
  async follow({ id, keys, isPastWelcome, hasOwnMemorable, showsKit }: OwnerReport): Promise<void> {
    if (id !== this.#id) return;
    this.#isPastWelcome = isPastWelcome;
    this.#hasSeenKit ||= showsKit;
    if (this.#owner !== null || keys === null) return;
    const { backups } = await deviceOverview(clientContext({ store: memoryStore(keys) }));
    const backup = backups.find(({ isWill }) => !isWill);
    if (backup?.identity === undefined) return;
    const identity = identityInputOf(backup.identity);
    this.#owner = { keys, identity, mail: backup.mail?.address, hasOwnMemorable, isSkipped: false };
  }

  /** Enrols the sample owner in place of the visitor. */
  async skipEnrolment(): Promise<void> {
    const keys = await enrolOwner(this.cast.invite);
    this.#owner = { keys, identity: OWNER.identity, mail: OWNER.mail, hasOwnMemorable: false, isSkipped: true };
  }

  get setups(): Setups {
    const { deceased, operator } = this.cast;
    const id = this.#id;
    const letter = this.#paperCode({ kind: 'letter', owner: DECEASED.identity, beneficiary: HEIR.identity });
    return {
      ...this.#ownerSetups(),
      heir: {
        id,
        mail: HEIR.mail,
        link: `#/letter/${letter}`,
        answers: {
          'Your date of birth': HEIR.identity.dateOfBirth,
          'Your email': HEIR.mail,
          'Secret phrase': deceased.phrase,
        },
      },
      letter: { id, link: '#/inheritance/letters', keys: deceased.keys, answers: {} },
      guardian: {
        id,
        mail: operator.mail,
        link: '#/cases',
        login: { name: OPERATOR, password: operator.password },
        answers: { Username: OPERATOR, Password: operator.password },
      },
    };
  }

  #ownerSetups(): Setups {
    const id = this.#id;
    const { invite } = this.cast;
    if (this.#owner === null) return { owner: { id, mail: OWNER.mail, link: `#${invite}`, answers: ENROLMENT } };
    const { keys, identity, mail, hasOwnMemorable, isSkipped } = this.#owner;
    // A wrong answer would cost the visitor one of her attempts.
    const answers = hasOwnMemorable ? {} : MEMORABLE;
    return {
      owner: { id: isSkipped ? `${id}-skipped` : id, mail, link: '#/backups', keys, answers },
      phone: { id, mail, link: `#${this.#paperCode({ kind: 'kit', owner: identity })}`, answers },
      kit: { id, link: `#/kit/${encodeBase64url(parseInvite(invite).federationId)}`, keys, answers: {} },
    };
  }

  #paperCode(paper: Omit<Parameters<typeof encodePaperCode>[0], 'invite'>): string {
    const { federationId, epoch, configHash, guardianUrls } = parseInvite(this.cast.invite);
    return encodePaperCode({ ...paper, invite: { federationId, epoch, configHash, guardianUrls } });
  }
}
