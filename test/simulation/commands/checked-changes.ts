import {
  changePolicyChecked,
  previewPolicyChange,
  previewRenewal,
  renew,
  type ChangePreview,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import { hasWill, identityOf, newestOf } from '../people.js';
import { command } from './command.js';
import { activeItems, addVersion, canRenew, draftPolicy, TERMS } from './owner-key.js';

const linesOf = ({ differences }: ChangePreview, subjects: readonly string[]): string =>
  differences.flatMap(({ change, subject }) => (subjects.includes(subject) ? `${change} ${subject}` : [])).join(', ');

/** The owner renews with the same words. Whatever happened since she enrolled, the preview tells whether the secret is the same. */
export const renewChecked = command({
  name: 'renew-checked',
  weight: 3,
  args: fc.record({ terms: TERMS, isSameSecret: fc.boolean() }),
  targets: (life) =>
    activeItems(life).filter((item) => item.form !== 'will' && !newestOf(item).isByName && canRenew(life, item)),
  async run(life, item, { terms, isSameSecret }) {
    const { phrases, name, secret: old } = newestOf(item);
    const secret = isSameSecret ? old : `${old}, corrected`;
    const { policy, paths, plan } = await draftPolicy(life, item, terms, hasWill(item));
    const phrase = item.form === 'no-phrase' ? null : phrases.inheritance;
    const request = {
      backupId: item.backupId!,
      identity: identityOf(item.owner.name),
      memorable: phrases.recovery,
      secrets: [{ label: 'wallet', kind: 'text', bytes: SecretBytes.from(utf8(secret)) }],
      policy: paths.recovery,
      inheritance: paths.inheritance === undefined ? null : { phrase, policy: paths.inheritance },
      plan,
    };
    const preview = await life.onDevice(item.device, (device) => previewRenewal(device, request));
    const shown = linesOf(preview, ['contents', 'secret', 'identity', 'memorable', 'phrase']);
    if (shown !== (isSameSecret ? '' : 'replaced secret')) life.fail('status', `renewing ${name} showed "${shown}"`);
    const { consent } = preview;
    const result = await life.onDevice(item.device, (device) => renew(device, { ...request, consent }));
    addVersion(life, item, { policy, secret, phrases }, result);
    await life.settle();
  },
});

/** The owner changes her conditions. The preview names the new address, and says which way the required silence moves. */
export const changePlanChecked = command({
  name: 'change-plan-checked',
  weight: 3,
  args: TERMS,
  targets: activeItems,
  async run(life, item, terms) {
    const { policy, paths, plan } = await draftPolicy(life, item, terms, hasWill(item));
    const change = { backupId: item.backupId!, paths, plan };
    const preview = await life.onDevice(item.device, (device) => previewPolicyChange(device, change));
    const more = (policy.will?.silenceDays ?? 0) - (item.policies.at(-1)?.will?.silenceDays ?? 0);
    const expected = `${more === 0 ? '' : more > 0 ? 'tightened silence, ' : 'loosened silence, '}replaced mail`;
    const shown = linesOf(preview, ['silence', 'mail']);
    if (shown !== expected) life.fail('status', `changing ${item.name} showed "${shown}", expected "${expected}"`);
    await life.onDevice(item.device, (device) => changePolicyChecked(device, { ...change, consent: preview.consent }));
    item.policies.push(policy);
    await life.settle();
  },
});
