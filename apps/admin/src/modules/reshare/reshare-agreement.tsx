import { Badge, Group, Stack, Text } from '@mantine/core';
import type { ReshareView } from '@wardkeep/operator';
import { Hint, Icon, PublicWords, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useAction } from '../../api/use-action.js';
import { ConfirmFingerprint } from '../federation/confirm-fingerprint.js';
import { guardiansBefore, progressOf } from './reshare-progress.js';
import { useNames } from './use-names.js';

interface Props {
  readonly reshare: ReshareView;
  readonly isAdmin: boolean;
}

function Agree({ reshareId }: Pick<ReshareView, 'reshareId'>): React.JSX.Element {
  const { t } = useTranslation();
  const agree = useAction('agreeToReshare', { refetch: ['reshares'], done: t('reshare.agreed') });
  return (
    <ConfirmFingerprint
      label={t('reshare.agree')}
      action={agree}
      onConfirm={() => agree.mutate({ body: { reshareId } })}
    />
  );
}

export function ReshareAgreement({ reshare, isAdmin }: Props): React.JSX.Element {
  const { t } = useTranslation();
  const namesOf = useNames(reshare);
  const { successor, leaving, joining, joined, troubles, agreeing, needed } = reshare;
  const { missing } = progressOf(reshare, 'proposed');
  const labelOf = (index: number): readonly ['isAgreed' | 'isWaiting' | 'notNeeded', string] => {
    if (joined.includes(index) || agreeing.includes(index)) return ['isAgreed', 'green'];
    return missing.includes(index) ? ['isWaiting', 'yellow'] : ['notNeeded', 'gray'];
  };
  return (
    <>
      <SectionCard title={t('reshare.words')} text={t('reshare.wordsText')}>
        <PublicWords kind="fingerprint" words={successor.fingerprint} label={t('federation.fingerprint')} />
        {isAdmin && !reshare.isAgreed && !reshare.isCalledOff ? <Agree reshareId={reshare.reshareId} /> : null}
      </SectionCard>
      <SectionCard title={t('reshare.agreement')} text={t('reshare.agreementText', { needed })}>
        <ul className="admin-list">
          {[...guardiansBefore(reshare), ...joining].map((index) => {
            const [label, color] = labelOf(index);
            return (
              <li key={index} className="admin-row">
                <Group justify="space-between" gap="xs">
                  <Stack gap={0}>
                    <Text fw={600}>
                      {index}. {namesOf([index])}
                    </Text>
                    {joining.includes(index) || leaving.includes(index) ? (
                      <Hint>{t(joining.includes(index) ? 'reshare.joins' : 'reshare.leaves')}</Hint>
                    ) : null}
                    {troubles
                      .filter((each) => each.index === index)
                      .map(({ trouble }) => (
                        <Text key={trouble} size="sm">
                          {t(`reshare.trouble.${trouble}`)}
                        </Text>
                      ))}
                  </Stack>
                  <Badge color={color} leftSection={<Icon name={label === 'isAgreed' ? 'check' : 'clock'} size={14} />}>
                    {t(`reshare.${label}`)}
                  </Badge>
                </Group>
              </li>
            );
          })}
        </ul>
      </SectionCard>
    </>
  );
}
