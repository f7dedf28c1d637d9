import { Progress, Stack, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/operator';
import { SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAdminQuery } from '../../api/queries.js';
import { isErased, paceOf, progressOf, RESHARE_STEPS, type ReshareStep } from './reshare-progress.js';
import { useNames } from './use-names.js';

interface Props {
  readonly reshare: ReshareView;
}

/** Waits that the steps do not already show as missing guardians. */
function Waits({ reshare }: Props): React.JSX.Element[] {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  return reshare.waits
    .filter(({ what }) => !['agreement', 'freezes', 'prepared', 'settlement', 'activation'].includes(what))
    .map(({ what, guardians, until }) => (
      <Text size="sm" mt={6} key={what}>
        {t(`reshare.waitsFor.${what}`, { names: format.list(namesOf(guardians)) })}{' '}
        {until === null ? null : t('reshare.waitsUntil', { time: format.time(until) })}
      </Text>
    ));
}

/** Progress of the current step, and the guardians it is waiting for. */
function StepNow({ reshare, step }: Props & { readonly step: ReshareStep }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow();
  const namesOf = useNames(reshare);
  const committed = useAdminQuery('members').data?.backups;
  if (reshare.dispute !== null) return <Text size="sm">{t('dispute.standsStill')}</Text>;
  if (step === 'deciding') return <Text size="sm">{t('reshare.now.deciding')}</Text>;
  const { count, all, missing } = progressOf(reshare, step, committed);
  const pace = step === 'dealing' ? paceOf(reshare, all, now) : null;
  return (
    <Stack gap={6}>
      <Text size="sm" role="status">
        {t(`reshare.now.${step}`, { count: format.number(count), all: format.number(all) })}{' '}
        {pace === null
          ? null
          : t('reshare.pace', { rate: format.number(pace.perMinute), time: format.duration(pace.leftMs) })}
      </Text>
      {all === 0 ? null : <Progress value={(100 * count) / all} aria-label={t(`reshare.steps.${step}`)} />}
      {missing.length === 0 ? null : (
        <Text size="sm">
          {t('reshare.waitingFor', { names: format.list(namesOf(missing)) })}{' '}
          {step === 'proposed' ? null : t(step === 'done' ? 'reshare.destroyThem' : 'reshare.startThem')}
        </Text>
      )}
    </Stack>
  );
}

export function ReshareSteps({ reshare }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const now = isErased(reshare) ? RESHARE_STEPS.length : RESHARE_STEPS.findIndex((step) => step === reshare.stage);
  return (
    <SectionCard title={t('reshare.way')} text={t('reshare.wayText')}>
      <ol className="admin-timeline">
        {RESHARE_STEPS.map((step, at) => (
          <li
            key={step}
            data-state={at < now ? 'done' : at === now ? 'now' : 'coming'}
            aria-current={at === now ? 'step' : undefined}
          >
            <Text fw={at === now ? 650 : 400} {...(at > now && { c: 'dimmed' })}>
              {t(`reshare.steps.${step}`)}
              {at < now ? ` · ${t('reshare.stepDone')}` : ''}
            </Text>
            {at === now ? <StepNow reshare={reshare} step={step} /> : null}
            {at === now ? <Waits reshare={reshare} /> : null}
          </li>
        ))}
      </ol>
    </SectionCard>
  );
}
