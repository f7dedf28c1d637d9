/** The people of one run of the playground, from its start until “Start over”: their devices, papers and addresses. */
import { clientContext, deviceOverview, memoryStore } from '@wardkeep/client/internal';
import { encodeInvite, encodePaperCode, parseInvite } from '@wardkeep/protocol/internal';
import { randomUUID } from 'node:crypto';
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import { addOperator } from '../demo/dev-operator.js';
import { enrolDeceased, enrolOwner } from './enrol-people.js';
import { DECEASED, HEIR, OPERATOR, OWNER, SEEDS } from './sample-people.js';
import type { Device, DeviceSetup, OwnerReport } from './views.js';

const MEMORABLE = { 'Memorable information': OWNER.memorable };
/** Her slip has her name and number. */
const ENROLMENT = { 'Wallet seed': SEEDS.owner, ...MEMORABLE, 'Type it again': OWNER.memorable };
const RECOVERY = {
  'Your given names': OWNER.identity.givenNames,
  'Your surname': OWNER.identity.surname,
  'Your date of birth': OWNER.identity.dateOfBirth,
};

interface Cast {
  /** The owner's. */
  readonly slip: string;
  readonly fingerprint: readonly string[];
  readonly deceased: { readonly keys: string; readonly phrase: string };
  readonly operator: { readonly password: string; readonly mail: string };
}

/** The owner as she has enrolled, which may differ from the sample. */
interface EnrolledOwner {
  readonly keys: string;
  /** Her number or her email address. */
  readonly contact: string | undefined;
  readonly hasOwnMemorable: boolean;
  /** The visitor has left the enrolment to the playground. */
  readonly isSkipped: boolean;
}

type Setups = Partial<Record<Device, DeviceSetup & { readonly addresses?: readonly (string | undefined)[] }>>;

export class Story {
  readonly #id = randomUUID();
  #owner: EnrolledOwner | null = null;
  #isPastWelcome = false;

  private constructor(private readonly cast: Cast) {}

  /** Enrols the deceased, and makes the owner's slip. */
  static async begin(first: DevNode, fingerprint: readonly string[]): Promise<Story> {
    const { code: invite } = await first.console.send('createInvite', { body: {} });
    const members = [{ ...OWNER.identity, phone: OWNER.phone }];
    const [added] = (await first.console.send('addMembers', { body: { members } })).rows;
    if (added?.outcome !== 'added') throw new Error('the first guardian could not add the owner to her members');
    const { code: slip } = await first.console.send('memberSlip', { params: { memberId: added.memberId }, body: {} });
    const [deceased, password] = await Promise.all([enrolDeceased(invite), addOperator(first, OPERATOR)]);
    const operator = { password, mail: `${OPERATOR}@${first.mailDomain}` };
    return new Story({ slip, fingerprint, deceased, operator });
  }

  get fingerprint(): readonly string[] {
    return this.cast.fingerprint;
  }

  get isEnrolled(): boolean {
    return this.#owner !== null;
  }

  /** What the owner would tell a guardian who asks what she enrolled with. */
  get ownerContact(): string | undefined {
    return this.#owner?.contact;
  }

  /** Of the two steps: the welcome and the backup. */
  get enrolmentStepsDone(): number {
    if (this.#owner !== null) return 2;
    return this.#isPastWelcome ? 1 : 0;
  }

  /** Follows the visitor's enrolment. Her first backup is the one that the new phone recovers. */
  async follow({ id, keys, isPastWelcome, hasOwnMemorable }: OwnerReport): Promise<void> {
    if (id !== this.#id) return;
    this.#isPastWelcome = isPastWelcome;
    if (this.#owner !== null || keys === null) return;
    const { backups } = await deviceOverview(clientContext({ store: memoryStore(keys) }));
    const backup = backups.find(({ isWill }) => !isWill);
    if (backup === undefined) return;
    this.#owner = { keys, contact: backup.mail?.address ?? backup.contact, hasOwnMemorable, isSkipped: false };
  }

  /** Enrols the sample owner in place of the visitor. */
  async skipEnrolment(): Promise<void> {
    const keys = await enrolOwner(this.cast.slip);
    this.#owner = { keys, contact: OWNER.phone, hasOwnMemorable: false, isSkipped: true };
  }

  get setups(): Setups {
    const { deceased, operator } = this.cast;
    const id = this.#id;
    const letter = encodePaperCode({
      kind: 'letter',
      invite: this.#guardians,
      owner: DECEASED.identity,
      beneficiary: HEIR.identity,
    });
    return {
      ...this.#ownerSetups(),
      heir: {
        id,
        addresses: [HEIR.mail],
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
        addresses: [operator.mail],
        link: '#/cases',
        login: { name: OPERATOR, password: operator.password },
        answers: { Username: OPERATOR, Password: operator.password },
      },
    };
  }

  #ownerSetups(): Setups {
    const id = this.#id;
    if (this.#owner === null) return { owner: { id, link: `#${this.cast.slip}`, answers: ENROLMENT } };
    const { keys, contact, hasOwnMemorable, isSkipped } = this.#owner;
    // A wrong answer would cost the visitor one of her attempts.
    const answers = hasOwnMemorable ? {} : MEMORABLE;
    const link = `#${encodeInvite(this.#guardians)}`;
    return {
      owner: { id: isSkipped ? `${id}-skipped` : id, addresses: [contact], link: '#/backups', keys, answers },
      phone: { id, link, answers: { ...RECOVERY, ...answers } },
    };
  }

  /** An invite that admits nobody, and only says where the guardians are. */
  get #guardians() {
    const { federationId, epoch, configHash, guardianUrls } = parseInvite(this.cast.slip);
    return { federationId, epoch, configHash, guardianUrls };
  }
}
