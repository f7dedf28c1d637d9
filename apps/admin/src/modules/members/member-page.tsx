import { Alert, Button, Text } from '@mantine/core';
import type { MemberView } from '@wardkeep/operator';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { EmptyState, ErrorNotice, Icon, Page, readableIdentity, SectionCard, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useNavigate, useParams, useSearchParams } from 'react-router';
import { useAdminQuery, useMe } from '../../api/queries.js';
import { useAction } from '../../api/use-action.js';
import { ConfirmButton } from '../../shell/confirm-button.js';
import { Fact } from '../../shell/facts.js';
import { Loading } from '../../shell/loading.js';
import { PrintButton } from '../../shell/print-button.js';
import { BackToMembers } from './back-link.js';
import { slipKey, standingKey, STANDINGS } from './member-export.js';
import { nameOf } from './member-facts.js';
import { PersonForm } from './person-form.js';
import { Slips } from './slips/slips.js';
import { useInviting } from './use-inviting.js';

const refetch = ['memberList'];

interface MemberProps {
  readonly member: MemberView;
}

function SlipSection({ member }: MemberProps): React.JSX.Element {
  const { t } = useTranslation();
  const slip = useAction('memberSlip', { refetch });
  const ask = (isLost: boolean): void => slip.mutate({ params: { memberId: member.memberId }, body: { isLost } });
  const isOpen = member.slip?.status === 'open';
  return (
    <SectionCard title={t('memberList.columns.slip')} aside={slip.data === undefined ? null : <PrintButton />}>
      {member.slip?.status === 'used' && !member.isProtected ? <Text>{t('memberList.member.usedText')}</Text> : null}
      {slip.data === undefined ? (
        <div>
          <Button loading={slip.isPending} onClick={() => ask(false)}>
            {t(isOpen ? 'memberList.member.showSlip' : 'memberList.member.makeSlip')}
          </Button>
        </div>
      ) : (
        <Slips slips={[{ member, slip: slip.data }]} />
      )}
      <ErrorNotice error={slip.error} />
      {isOpen || member.isProtected ? (
        <ConfirmButton
          label={t('memberList.member.lost')}
          question={t(member.isProtected ? 'memberList.member.lostUsedAsk' : 'memberList.member.lostAsk')}
          yes={t('memberList.member.lostYes')}
          loading={slip.isPending}
          onYes={() => ask(true)}
        />
      ) : null}
    </SectionCard>
  );
}

function ChangeSection({ member }: MemberProps): React.JSX.Element {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const change = useAction('changeMember', { refetch, done: t('memberList.member.changed') });
  const params = { memberId: member.memberId };
  return (
    <SectionCard title={t('memberList.member.change')} text={t('memberList.member.changeText')}>
      {isOpen ? (
        <PersonForm
          member={member}
          action={t('memberList.member.confirm')}
          isPending={change.isPending}
          error={change.error}
          onSubmit={(body) => change.mutate({ params, body }, { onSuccess: () => setOpen(false) })}
        />
      ) : (
        <div>
          <Button size="sm" variant="default" onClick={() => setOpen(true)}>
            {t('memberList.member.edit')}
          </Button>
        </div>
      )}
    </SectionCard>
  );
}

function EraseSection({ member }: MemberProps): React.JSX.Element {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const erase = useAction('eraseMember', {
    refetch,
    done: t('memberList.member.erased'),
    onDone: () => void navigate('/members', { replace: true }),
  });
  return (
    <SectionCard title={t('memberList.member.erase')} text={t('memberList.member.eraseText')}>
      <ErrorNotice error={erase.error} />
      <ConfirmButton
        label={t('memberList.member.eraseButton')}
        question={t('memberList.member.eraseAsk', { name: nameOf(member.identity) })}
        yes={t('memberList.member.eraseYes')}
        loading={erase.isPending}
        onYes={() => erase.mutate({ params: { memberId: member.memberId } })}
      />
    </SectionCard>
  );
}

function MemberFacts({ member }: MemberProps): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { phone } = member;
  return (
    <dl className="admin-facts ward-card">
      <Fact
        label={t('memberList.columns.phone')}
        value={phone === null ? t('memberList.noPhone') : formatPhoneNumber(phone)}
      />
      <Fact label={t('memberList.member.added')} value={format.date(member.addedAt)} />
      <Fact label={t('memberList.columns.slip')} value={t(slipKey(member))} />
      {STANDINGS.map((standing) => (
        <Fact key={standing} label={t(`memberList.columns.${standing}`)} value={t(standingKey(member, standing))} />
      ))}
    </dl>
  );
}

export default function MemberPage(): React.JSX.Element {
  const { t } = useTranslation();
  const { memberId } = useParams();
  const [parameters] = useSearchParams();
  const list = useAdminQuery('memberList', { everyMs: 30_000 });
  const isAdmin = useMe().data?.role === 'admin';
  const { mayInvite, notices, error } = useInviting();
  const member = list.data?.members.find((each) => each.memberId === memberId);
  if (member === undefined) {
    return (
      <Page title={t('memberList.title')} aside={<BackToMembers />}>
        <ErrorNotice error={list.error} />
        {list.isPending ? <Loading /> : null}
        {list.isSuccess ? (
          <EmptyState icon="people" title={t('memberList.member.gone')} text={t('memberList.member.goneText')} />
        ) : null}
      </Page>
    );
  }
  const title = readableIdentity(member);
  return (
    <Page title={title} aside={<BackToMembers />}>
      <ErrorNotice error={list.error ?? error} />
      {notices}
      {parameters.has('known') ? <Alert icon={<Icon name="info" />}>{t('memberList.member.known')}</Alert> : null}
      {member.formerIdentity === undefined ? null : (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.formerName')}>
          <Text size="sm">
            {t('memberList.member.formerText', { former: readableIdentity({ identity: member.formerIdentity }) })}
          </Text>
        </Alert>
      )}
      {member.hasOtherContact === undefined ? null : (
        <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.otherContact')}>
          <Text size="sm">{t('memberList.member.otherContactText')}</Text>
        </Alert>
      )}
      <MemberFacts member={member} />
      {/* A slip on the screen has the name and the number that she had when it was fetched. */}
      {mayInvite ? <SlipSection key={JSON.stringify([member.identity, member.phone])} member={member} /> : null}
      {isAdmin ? <ChangeSection member={member} /> : null}
      {isAdmin ? <EraseSection member={member} /> : null}
    </Page>
  );
}
