import { Badge, Group, Stack, Text } from '@mantine/core';
import { outageCauseOf, type PeerView } from '@wardkeep/operator';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Hint, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Facts } from '../../shell/facts.js';
import { MustUpgrade } from './must-upgrade.js';

function Reachability({ peer }: { readonly peer: PeerView }): React.JSX.Element {
  const { t } = useTranslation();
  if (peer.problem === 'SEALED') {
    return (
      <Badge color="yellow" leftSection={<Icon name="lock" size={14} />}>
        {t('peer.sealed')}
      </Badge>
    );
  }
  if (peer.problem === 'KEYS_OUTDATED') {
    return (
      <Badge color="red" leftSection={<Icon name="cross" size={14} />}>
        {t('peer.outdatedKeys')}
      </Badge>
    );
  }
  if (peer.reachable === true && peer.problem !== null) return <Badge color="red">{t('peer.notReady')}</Badge>;
  if (peer.reachable === null) return <Badge color="gray">{t('peer.unknown')}</Badge>;
  return (
    <Badge
      color={peer.reachable ? 'green' : 'red'}
      leftSection={<Icon name={peer.reachable ? 'check' : 'cross'} size={14} />}
    >
      {t(peer.reachable ? 'peer.reachable' : 'peer.unreachable')}
    </Badge>
  );
}

export function PeerRow(props: {
  readonly peer: PeerView;
  /** Whether it was restored on its operator's word alone. */
  readonly isAttended: boolean;
  /** Contact details of the peer's operator. */
  readonly contact: string | undefined;
  readonly now: number;
  readonly version: string;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { peer, now } = props;
  const clock = peer.clockDifferenceMs;
  const facts = [
    [
      t('peer.lastSeen'),
      peer.lastSeenAt === null ? t('peer.never') : format.relative(Math.min(peer.lastSeenAt, now), now),
    ],
    [t('peer.latency'), peer.latencyMs === null ? '–' : `${format.number(peer.latencyMs)} ms`],
    [t('peer.clock'), clock === null ? '–' : `${format.number(clock / 1000)} s`],
    [t('peer.version'), peer.softwareVersion ?? '–'],
  ] as const;
  return (
    <li className="admin-row">
      <Stack gap="sm">
        <Group justify="space-between" gap="xs">
          <div>
            <Text fw={650}>
              {peer.index}. {peer.name}
            </Text>
            <Text size="sm" c="dimmed" className="ward-mono">
              {peer.urls[0]}
            </Text>
            <Text size="sm">{props.contact}</Text>
          </div>
          <Group gap={6}>
            <Reachability peer={peer} />
            {clock !== null && Math.abs(clock) > LIMITS.clockSkewSeconds * 1000 ? (
              <Badge color="red">{t('peer.clockOff')}</Badge>
            ) : null}
            {peer.softwareVersion !== null && peer.softwareVersion !== props.version ? (
              <Badge color="yellow">{t('peer.versionDiffers')}</Badge>
            ) : null}
            {props.isAttended ? <Badge color="yellow">{t('peer.attended')}</Badge> : null}
          </Group>
        </Group>
        <Facts facts={facts} />
        <MustUpgrade peer={peer} />
        {peer.problem === 'KEYS_OUTDATED' ? <Text size="sm">{t('peer.outdatedKeysText')}</Text> : null}
        {peer.reachable === true && peer.problem !== null ? (
          <Text size="sm">{t(`conditions.causes.${outageCauseOf(peer.problem)}`, { name: peer.name })}</Text>
        ) : null}
        {peer.problem === null ? null : (
          <Hint>
            {t('peer.problem')} <span className="ward-mono">{peer.problem}</span>
          </Hint>
        )}
      </Stack>
    </li>
  );
}
