import { Alert, Checkbox, List, Radio, Stack, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/operator';
import { ConfirmByHold, ErrorNotice, Icon, PublicWords, SectionCard, useFormat, Verbatim } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { useNames } from './use-names.js';

interface Props {
  readonly reshare: ReshareView;
  readonly isAdmin: boolean;
}

const STEPS = ['call', 'read', 'choose'] as const;
const NOTHING = 'nothing';

/** Abbreviates an outcome whose twelve words are shown nearby. */
const shortOf = (words: readonly string[]): string => words.slice(0, 3).join(' ');

/** Records this guardian's settlement. It is final, so no option is preselected. */
function Settle({ reshare }: Pick<Props, 'reshare'>): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const { reshareId, dispute, settlements, active } = reshare;
  const [chosen, setChosen] = useState('');
  const [isCompared, setCompared] = useState(false);
  const [isDiffering, setDiffering] = useState(false);
  const settle = useAction('settleReshare', { refetch: ['reshares'], done: t('dispute.done') });
  const outcomes = dispute ?? [];
  const outcome = outcomes.find(({ words }) => words.join(' ') === chosen);
  // If the selected outcome disappears from the list, it must not be submitted as another one.
  const isChosen = chosen === NOTHING || outcome !== undefined;
  // Settlements cannot be revoked, so a dispute never ends if the guardians choose differently.
  const others = isChosen ? settlements.filter(({ words }) => (words?.join(' ') ?? NOTHING) !== chosen) : [];
  const names = format.list(namesOf(others.map(({ index }) => index)));
  const choose = (value: string): void => {
    setChosen(value);
    setCompared(false);
    setDiffering(false);
  };
  return (
    <SectionCard title={t('dispute.question')} text={t('dispute.final')}>
      <Radio.Group aria-label={t('dispute.question')} value={chosen} onChange={choose}>
        <Stack gap="sm">
          <Radio
            value={NOTHING}
            label={t('dispute.nothing')}
            description={t(active.length === 0 ? 'dispute.nothingText' : 'dispute.nothingLoses')}
          />
          {outcomes.map(({ words }) => (
            <Radio
              key={words.join(' ')}
              value={words.join(' ')}
              label={<Verbatim part={shortOf(words)} sentence={t('dispute.outcome', { words: shortOf(words) })} />}
            />
          ))}
        </Stack>
      </Radio.Group>
      <Checkbox
        checked={isCompared}
        disabled={!isChosen}
        onChange={(event) => setCompared(event.currentTarget.checked)}
        label={t('dispute.compared')}
      />
      {others.length === 0 ? null : (
        <Alert color="red" icon={<Icon name="warning" />} title={t('dispute.differs', { names, count: others.length })}>
          <Stack gap="sm">
            <Text size="sm">{t('dispute.differsText')}</Text>
            <Checkbox
              checked={isDiffering}
              onChange={(event) => setDiffering(event.currentTarget.checked)}
              label={t('dispute.differing')}
            />
          </Stack>
        </Alert>
      )}
      <ErrorNotice error={settle.error} />
      <ConfirmByHold
        label={t('dispute.settle')}
        disabled={!isChosen || !isCompared || (others.length > 0 && !isDiffering)}
        loading={settle.isPending}
        onConfirm={() => {
          const choice = outcome === undefined ? null : { courseId: outcome.courseId, root: outcome.root };
          settle.mutate({ body: { reshareId, outcome: choice } });
        }}
      />
    </SectionCard>
  );
}

/** A dispute caused by contradictory guardians, which operators settle by phone. */
export function ReshareDispute({ reshare, isAdmin }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const namesOf = useNames(reshare);
  const { dispute, settlements, needed, maySettle } = reshare;
  if (dispute === null) return null;
  return (
    <>
      <Alert color="red" icon={<Icon name="warning" />} title={t('dispute.title')} role="alert">
        {t(reshare.isStranded === true ? 'dispute.stranded' : 'dispute.text', { needed })}
      </Alert>
      {reshare.isStranded === true ? null : (
        <SectionCard title={t('dispute.talk')}>
          <List type="ordered" spacing="sm" styles={{ itemWrapper: { display: 'block' } }}>
            {STEPS.map((step) => (
              <List.Item key={step}>{t(`dispute.steps.${step}`)}</List.Item>
            ))}
          </List>
          {dispute.map(({ words, prepared }) => (
            <Stack key={words.join(' ')} gap="xs">
              <Text fw={600}>
                <Verbatim part={shortOf(words)} sentence={t('dispute.outcome', { words: shortOf(words) })} />
              </Text>
              <PublicWords kind="check" words={words} label={t('dispute.words', { words: shortOf(words) })} />
              <Text size="sm">{t('dispute.prepared', { names: format.list(namesOf(prepared)) })}</Text>
            </Stack>
          ))}
        </SectionCard>
      )}
      {isAdmin && maySettle ? <Settle reshare={reshare} /> : null}
      {settlements.length === 0 ? null : (
        <SectionCard title={t('dispute.said')} text={t('dispute.saidText', { needed })}>
          <ul className="admin-list">
            {settlements.map(({ index, words }) => (
              <li key={index} className="admin-row">
                <Text fw={600}>
                  {index}. {namesOf([index])}
                </Text>
                <Text size="sm">
                  {words === null ? (
                    t('dispute.nothing')
                  ) : (
                    <Verbatim part={shortOf(words)} sentence={t('dispute.outcome', { words: shortOf(words) })} />
                  )}
                </Text>
              </li>
            ))}
          </ul>
        </SectionCard>
      )}
    </>
  );
}
