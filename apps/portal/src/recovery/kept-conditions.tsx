import { Stack, Text } from '@mantine/core';
import type { OwnPolicy, RestoreItem } from '@wardkeep/client/internal';
import { readableIdentity, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { dayOf, startOf } from '../inheritance/plan/days.js';
import { Facts } from '../shell/facts.js';
import type { SavedAt } from './saved-at.js';

/** Every condition that the owner has set, and what her plan tells guardians. A comparison also needs defaults and others' addresses. */
export function Conditions({
  paths,
  plan,
  isCompared = false,
}: Pick<OwnPolicy, 'paths' | 'plan'> & { readonly isCompared?: boolean }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { recovery, inheritance: heirs } = paths;
  const period = (seconds?: number) => (seconds === undefined ? undefined : format.duration(seconds * 1000));
  const yesOrNo = (value?: boolean) => (value === undefined ? undefined : t(value ? 'restoring.yes' : 'restoring.no'));
  const names = (heirs?.executors ?? []).map(({ digest }) => {
    const identity = plan?.executors.find((each) => each.digest === digest)?.identity;
    return identity === undefined ? t('restoring.unreadable') : readableIdentity({ identity });
  });
  const people = [...(plan?.executors ?? []), ...(plan?.informed ?? [])];
  const addresses = people.flatMap(({ mail, contact }) => [mail ?? '', contact]).filter((each) => each !== '');
  const values = {
    ...(heirs && {
      named: names.length === 0 ? t(heirs.namesNobody ? 'restoring.nobody' : 'restoring.anyone') : format.list(names),
      together: names.length > 1 ? heirs.together : undefined,
      standIn: names.length > 0 || heirs.namesNobody ? yesOrNo(heirs.standIn) : undefined,
      waiting: period(heirs.waitingSeconds) ?? t('restoring.usual'),
      heirsApprovals: heirs.approvals,
      papers: format.list(heirs.papers.map((paper) => t(`family.conditions.paper.${paper}`))),
      notBefore: heirs.notBefore === null ? undefined : format.date(startOf(dayOf(heirs.notBefore))),
      silence: heirs.silenceSeconds === 0 ? undefined : period(heirs.silenceSeconds),
    }),
    delay: period(recovery?.delaySeconds) ?? (isCompared && recovery ? t('restoring.usual') : undefined),
    approvals: recovery?.approvals,
    heirs: heirs === undefined ? yesOrNo(recovery?.heirs) : undefined,
    ...(plan && {
      mail: plan.owner.mail,
      contact: plan.owner.contact,
      informed: format.list(plan.informed.map(({ name }) => name)),
      addresses: isCompared ? format.list(addresses) : undefined,
      facts: plan.facts,
      instruction: plan.instruction,
    }),
  };
  const given = Object.entries(values).filter(([, value]) => (value ?? '') !== '');
  return <Facts facts={given.map(([name, value]) => [t(`restoring.conditions.${name}`), value])} />;
}

/** The conditions of backups without beneficiaries, which are renewed as soon as they open. */
export function KeptConditions({
  items,
  savedAt,
}: {
  readonly items: readonly RestoreItem[];
  readonly savedAt: SavedAt;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <>
      {items.map(({ backupId, committedAt, conditions }) =>
        conditions === null || Object.keys(conditions.recovery ?? {}).length === 0 ? null : (
          <Stack key={backupId} gap="xs">
            <Text fw={600}>{t('restoring.kept', { when: savedAt({ backupId, committedAt }) })}</Text>
            <Conditions paths={conditions} plan={null} />
          </Stack>
        ),
      )}
    </>
  );
}
