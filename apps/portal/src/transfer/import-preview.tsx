/** What an import would bring. A stranger's file looks like her own, except for these facts. */
import { Alert, Divider, Stack, Text } from '@mantine/core';
import type { ImportedFederation, ImportedItem, ImportPreview } from '@wardkeep/client/browser';
import { Icon, PublicWords, readableIdentity, SectionCard, useFormat } from '@wardkeep/ui';
import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { Facts } from '../shell/facts.js';

function Warning({ children }: { readonly children: string }): React.JSX.Element {
  return (
    <Alert color="yellow" variant="light" icon={<Icon name="warning" />}>
      {children}
    </Alert>
  );
}

function Item({ item }: { readonly item: ImportedItem }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { label, savedAt, heirs, mail, effect, isDeleted, isUnfinished } = item;
  const unreadable = t('move.preview.unreadable');
  const names = heirs === 'anyone' ? '' : (heirs ?? []).map((identity) => readableIdentity({ identity })).join('; ');
  const heirsText = heirs === 'anyone' ? t('move.preview.anyone') : names || t('move.preview.nobody');
  return (
    <Stack gap={4} style={{ overflowWrap: 'anywhere' }}>
      <Divider mb="xs" />
      <Text size="lg" fw={700}>
        {label === '' ? t('move.preview.unnamed') : label}
      </Text>
      {effect === 'new' ? null : <Text size="sm">{t(`move.preview.${effect}`)}</Text>}
      {isDeleted || isUnfinished ? (
        <Text size="sm">{t(`move.preview.${isDeleted ? 'deleted' : 'unfinished'}`)}</Text>
      ) : null}
      <Facts
        facts={[
          [t('move.preview.saved'), format.date(savedAt)],
          [t('move.preview.heirs'), heirs === null ? unreadable : heirsText],
          [t('move.preview.mail'), mail === undefined ? unreadable : (mail ?? t('move.preview.noMail'))],
        ]}
      />
    </Stack>
  );
}

function Federation({ imported }: { readonly imported: ImportedFederation }): React.JSX.Element {
  const { t } = useTranslation('later');
  const format = useFormat();
  const { federation, known, changesKey, items, claims, pendingActs } = imported;
  const names = format.list(federation.guardians.map(({ name }) => name));
  return (
    <Stack gap="md">
      <Divider />
      <Text>{t('move.preview.guardians', { federation: federation.name, names })}</Text>
      {known === 'other' ? (
        <Warning>{t('move.preview.known.other')}</Warning>
      ) : (
        <Text size="sm">{t(`move.preview.known.${known}`)}</Text>
      )}
      {known === 'other' ? (
        <PublicWords kind="fingerprint" words={federation.fingerprint} label={t('move.preview.words')} />
      ) : null}
      {items.map((item) => (
        <Item key={`${item.backupId}/${String(item.isUnfinished)}`} item={item} />
      ))}
      {claims.map(({ kind, words, openedAt }) => (
        <Warning key={words.join(' ')}>
          {t(`move.preview.claim.${kind}`, { date: format.date(openedAt), words: words.join(' ') })}
        </Warning>
      ))}
      {pendingActs.map(({ actId, type }) => (
        <Text key={actId} size="sm">
          {type === 'veto' ? t('move.preview.veto') : `${t(`pending.titles.${type}`)}.`}
        </Text>
      ))}
      {changesKey ? <Warning>{t('move.preview.changesKey')}</Warning> : null}
    </Stack>
  );
}

export function PreviewCard(props: {
  readonly preview: ImportPreview;
  readonly children: ReactNode;
}): React.JSX.Element {
  const { preview, children } = props;
  const { t } = useTranslation('later');
  const top = useRef<HTMLDivElement>(null);
  // It takes the place of the form, whose button had the focus.
  useEffect(() => top.current?.focus(), []);
  return (
    <div ref={top} tabIndex={-1} style={{ outline: 'none' }}>
      <SectionCard title={t('move.preview.title')} text={t('move.preview.text')}>
        {preview.changesDevice ? null : <Text>{t('move.preview.nothing')}</Text>}
        {preview.federations.map((each) => (
          <Federation key={each.federation.federationId} imported={each} />
        ))}
        {children}
      </SectionCard>
    </div>
  );
}
