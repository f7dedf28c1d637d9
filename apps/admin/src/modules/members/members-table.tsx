import { Badge, Text } from '@mantine/core';
import type { MemberView } from '@wardkeep/operator';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { readableBirthDate } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { hasStanding, slipKey, standingKey, STANDINGS } from './member-export.js';
import { nameOf } from './member-facts.js';
import './members.css';

const COLUMNS = ['name', 'phone', 'slip', ...STANDINGS];

function MemberRow({ member }: { readonly member: MemberView }): React.JSX.Element {
  const { t } = useTranslation();
  const { identity, phone } = member;
  return (
    <tr>
      <td>
        <Link to={`/members/${member.memberId}`} translate="no" dir="auto">
          {nameOf(identity)}
        </Link>
        <Text size="sm" c="dimmed">
          {readableBirthDate(identity.dateOfBirth)}
        </Text>
        {member.formerIdentity === undefined ? null : <Text size="sm">{t('memberList.formerName')}</Text>}
      </td>
      <td data-label={t('memberList.columns.phone')}>
        {phone === null ? t('memberList.noPhone') : formatPhoneNumber(phone)}
      </td>
      <td data-label={t('memberList.columns.slip')}>{t(slipKey(member))}</td>
      {STANDINGS.map((standing) => (
        <td key={standing} data-label={t(`memberList.columns.${standing}`)} data-short>
          {member[standing] === hasStanding(member, standing) ? (
            <Badge color={member[standing] ? 'green' : 'gray'}>{t(standingKey(member, standing))}</Badge>
          ) : (
            <Text size="sm" fw={650}>
              {t(standingKey(member, standing))}
            </Text>
          )}
        </td>
      ))}
    </tr>
  );
}

/** Shown as cards on phones. */
export function MembersTable({ members }: { readonly members: readonly MemberView[] }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <table className="admin-cases admin-members" aria-label={t('memberList.title')}>
      <thead>
        <tr>
          {COLUMNS.map((column) => (
            <th key={column} scope="col">
              {t(`memberList.columns.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map((member) => (
          <MemberRow key={member.memberId} member={member} />
        ))}
      </tbody>
    </table>
  );
}
