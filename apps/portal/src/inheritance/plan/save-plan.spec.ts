import { describe, expect, it } from '@jest/globals';
import { type OwnPolicy, type PolicyChange, TooFewGuardiansError } from '@wardkeep/client/internal';
import { draftOf, type FamilyDraft, pendingChanges } from './family-draft.js';
import { BEN, itemOf, nameExecutors, NOW } from './plans.fixture.js';
import type { PlanItem } from './plans.js';
import { changesOf, previewChanges, saveChanges } from './save-plan.js';

const items = ['a', 'b', 'c'].map((id) => itemOf(id, [BEN]));
const saved = draftOf(items[0]!.policy);
const changes = (edit: Partial<FamilyDraft>, all: readonly PlanItem[] = items) =>
  changesOf(all, { draft: { ...saved, ...edit }, saved, now: NOW });

describe('when release conditions are saved for several items', () => {
  it('signs nothing for items that differ only in digests and warning address', () => {
    expect(changes({})).toEqual([]);
  });

  it('finds an item whose conditions differ', () => {
    expect(
      changes({}, [...items, itemOf('d', [BEN], { standIn: false })]).map(({ item }) => item.backup.label),
    ).toEqual(['d']);
  });

  it('does not count a person who stays as newly named', () => {
    const waits = changes({ silenceSeconds: 60 }).map(({ item, draft }) => pendingChanges(draft, item.policy, 0));
    expect(waits).toEqual([[], [], []]);
  });

  it('replaces the warning addresses only if the owner edits them', () => {
    const mails = (edit: Partial<FamilyDraft>) => changes(edit).map(({ draft }) => draft.owner.mail);
    expect(mails({ facts: 'x' })).toEqual(['a@example.org', 'b@example.org', 'c@example.org']);
    expect(new Set(mails({ owner: { ...saved.owner, mail: 'n@example.org' } }))).toEqual(new Set(['n@example.org']));
  });

  it('signs the other items although the first ends pending', async () => {
    const sent: string[] = [];
    const client = {
      nameExecutors,
      readPolicy: async () => items[0]!.policy,
      previewPolicyChange: async () => ({ differences: [], needsConsent: false, consent: '' }),
      async changePolicyChecked({ backupId }: PolicyChange) {
        sent.push(backupId);
        throw Object.assign(new TooFewGuardiansError('carry', 3, 2, []), { isPending: true });
      },
    };
    const previewed = await previewChanges(client, changes({ silenceSeconds: 60 }), {});
    await expect(saveChanges(client, previewed, () => undefined, {})).rejects.toMatchObject({ isPending: true });
    expect(sent).toEqual(['a', 'b', 'c']);
  });

  it('leaves only the unsaved items after a failure', async () => {
    const signed = new Map<string, OwnPolicy>();
    const client = {
      nameExecutors,
      readPolicy: async (backupId: string) => signed.get(backupId)!,
      previewPolicyChange: async () => ({ differences: [], needsConsent: false, consent: '' }),
      async changePolicyChecked({ backupId, paths, plan }: PolicyChange) {
        if (backupId === 'b') throw new Error('offline');
        signed.set(backupId, { number: 2, issuedAt: NOW, paths, plan });
        return [];
      },
    };
    const done: PlanItem[] = [];
    const edit = { silenceSeconds: 60, facts: 'born in\nArosa ' };
    const previewed = await previewChanges(client, changes(edit), {});
    await expect(saveChanges(client, previewed, (item) => done.push(item), {})).rejects.toThrow('offline');
    expect(done.map(({ policy }) => policy.paths.inheritance?.executors)).toEqual([[{ digest: 'a Ben Otto' }]]);
    expect(changes(edit, [...done, ...items.slice(1)]).map(({ item }) => item.backup.label)).toEqual(['b', 'c']);
  });
});
