import { type ClientContext, enrol, nameExecutors } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  type IdentityInput,
  type InheritancePolicy,
} from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import { EXECUTOR_PHRASE } from './owner-with-heirs.js';

interface Item {
  readonly owner: IdentityInput;
  readonly label: string;
  readonly people: readonly IdentityInput[];
  readonly isWill?: boolean;
  readonly conditions?: Partial<InheritancePolicy>;
  /** Stores the owner's name on the device, as the portal does. */
  readonly remembersName?: boolean;
}

/** Enrols a note for named beneficiaries without a browser, and returns its backup id. */
export async function leaveItem(
  device: ClientContext,
  { owner, label, people, conditions, isWill = false, remembersName = false }: Item,
): Promise<string> {
  const { named, told } = await nameExecutors(
    device,
    people.map((identity) => ({ identity })),
  );
  const { backupId } = await enrol(device, {
    identity: owner,
    remembersName,
    memorable: isWill ? null : 'the blue boat at Arosa',
    secrets: [{ label, kind: 'note', bytes: SecretBytes.from(utf8('under the third stone')) }],
    inheritance: { phrase: EXECUTOR_PHRASE, policy: { ...DEFAULT_INHERITANCE, ...conditions, executors: named } },
    plan: { ...EMPTY_PLAN, executors: told },
  });
  return backupId;
}

/** Gives the letters page the owner's name, which a device lacks if it did not make the backup. */
export async function addNameToSheet(page: Page, owner: IdentityInput): Promise<void> {
  const form = page.locator('form');
  await form.getByLabel('Given names').fill(owner.givenNames);
  await form.getByLabel('Surname').fill(owner.surname);
  await form.getByLabel('Date of birth').fill(owner.dateOfBirth);
  await form.getByRole('button', { name: 'Add to the sheet' }).click();
  await page.getByRole('article').getByText(owner.dateOfBirth).first().waitFor();
}
