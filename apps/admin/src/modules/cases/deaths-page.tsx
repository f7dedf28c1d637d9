import { Button, Stack, Text, TextInput } from '@mantine/core';
import type { DeathNoticeView } from '@wardkeep/operator';
import { LIMITS, plainText } from '@wardkeep/protocol/internal';
import {
  ConfirmByHold,
  ErrorNotice,
  Hint,
  Icon,
  Page,
  SectionCard,
  UnsavedInputGuard,
  useFormat,
  useNow,
} from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { Loading } from '../../shell/loading.js';
import { EMPTY_IDENTITY, IdentityFields, identityOf, isIdentityTyped } from './identity-fields.js';
import { MissingParts } from './missing-parts.js';
import { readableName } from './readable-name.js';

/** Polled, because an owner's response raises no event for this page. */
const AGAIN_MS = 30_000;

/** The node's limit. */
const CONTACT_CHARACTERS = 200;

function Fields({ onDone }: { readonly onDone: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const [identity, setIdentity] = useState(EMPTY_IDENTITY);
  const [contact, setContact] = useState('');
  const tell = useAction('tellDeath', { refetch: ['deathNotices'], done: t('deaths.done'), onDone });
  return (
    <Stack>
      <IdentityFields value={identity} onChange={setIdentity} />
      <TextInput
        label={t('deaths.contact')}
        description={t('deaths.contactHint')}
        autoComplete="off"
        maxLength={CONTACT_CHARACTERS}
        value={contact}
        onChange={(event) => setContact(event.currentTarget.value)}
      />
      <Text size="sm">{t('deaths.harmless')}</Text>
      <MissingParts parts={{ person: isIdentityTyped(identity) }} />
      <ErrorNotice error={tell.error} />
      <ConfirmByHold
        label={t('deaths.submit')}
        disabled={!isIdentityTyped(identity)}
        loading={tell.isPending}
        onConfirm={() => tell.mutate({ body: { identity: identityOf(identity), contact: plainText(contact) } })}
      />
    </Stack>
  );
}

/** Reports a death to all guardians. */
function DeathNoticeForm(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const [told, setTold] = useState(0);
  return (
    <SectionCard
      title={t('deaths.tell')}
      text={t('deaths.tellText', { time: format.duration(LIMITS.deathNoticeSeconds * 1000) })}
    >
      {/* The key resets the form after each notice. */}
      <UnsavedInputGuard key={told} isStored={false}>
        <Fields onDone={() => setTold(told + 1)} />
      </UnsavedInputGuard>
    </SectionCard>
  );
}

/** Looks the same whether or not the person has a backup. */
function Outcome({ notice }: { readonly notice: DeathNoticeView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const now = useNow();
  const { answeredAt, heirsToldAt } = notice;
  if (answeredAt !== null) return <Text fw={600}>{t('deaths.answered', { time: format.date(answeredAt) })}</Text>;
  return <Text>{t(now < heirsToldAt ? 'deaths.waiting' : 'deaths.silent', { time: format.date(heirsToldAt) })}</Text>;
}

function Notice({ notice }: { readonly notice: DeathNoticeView }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { identity, name, toldAt } = notice;
  return (
    <li className="admin-row">
      <Text fw={650}>{readableName(identity) ?? t('deaths.unreadable')}</Text>
      <Hint>{t('deaths.by', { name, time: format.time(toldAt) })}</Hint>
      {identity === null || identity.contact === '' ? null : (
        <Text size="sm">{t('deaths.toldBy', { contact: identity.contact })}</Text>
      )}
      <Outcome notice={notice} />
    </li>
  );
}

/** Deaths reported before any heir opened a claim, and their outcomes. */
export default function DeathsPage(): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const me = useMe();
  const found = useAdminQuery('deathNotices', { everyMs: AGAIN_MS });
  const notices = found.data?.notices ?? [];
  return (
    <Page title={t('deaths.title')} text={t('deaths.text')}>
      <div>
        <Button component={Link} to="/cases" variant="subtle" size="sm" leftSection={<Icon name="back" size={16} />}>
          {t('case.back')}
        </Button>
      </div>
      {me.data?.role === 'viewer' ? null : <DeathNoticeForm />}
      <SectionCard
        title={t('deaths.list')}
        text={t('deaths.listText', { time: format.duration(LIMITS.keptSeconds * 1000) })}
      >
        <ErrorNotice error={found.error} />
        {found.isPending ? <Loading /> : null}
        {found.isSuccess && notices.length === 0 ? <Text>{t('deaths.none')}</Text> : null}
        {notices.length === 0 ? null : (
          <ul className="admin-list">
            {notices.map((notice) => (
              <Notice key={notice.noticeId} notice={notice} />
            ))}
          </ul>
        )}
      </SectionCard>
    </Page>
  );
}
