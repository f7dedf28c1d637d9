import { Alert, Checkbox, Stack, Text } from '@mantine/core';
import { formatPhoneNumber } from '@wardkeep/protocol/internal/phone-number';
import { Icon, readableBirthDate } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { nameOf } from '../member-facts.js';
import { Paged } from '../pager.js';
import type { ComparedPerson } from './compare-people.js';
import type { RowFault } from './read-list.js';
import '../members.css';

const COLUMNS = ['name', 'birth', 'phone', 'line'];
/** A cell that is no name, date or number may be a whole page of text. */
const QUOTED = 60;

export function FaultList({ faults }: { readonly faults: readonly RowFault[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  return faults.length === 0 ? null : (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.list.faults', { count: faults.length })}>
      <Text size="sm" mb="xs">
        {t('memberList.list.faultsText')}
      </Text>
      <Paged items={faults}>
        {(shown) => (
          <ul className="admin-list" style={{ overflowWrap: 'anywhere' }} translate="no">
            {shown.map(({ line, name, cause, cell, firstLine }) => (
              <li key={line}>
                <strong>
                  {t(name === '' ? 'memberList.list.line' : 'memberList.list.lineOf', {
                    line,
                    name: name.slice(0, QUOTED),
                  })}
                </strong>{' '}
                {t(`memberList.fault.${cause}`, { cell: cell.slice(0, QUOTED), firstLine })}
              </li>
            ))}
          </ul>
        )}
      </Paged>
    </Alert>
  );
}

interface OtherNumbersProps {
  readonly people: readonly ComparedPerson[];
  /** The lines that the guardian has marked as other people. */
  readonly others: readonly number[];
  readonly onChange: (others: readonly number[]) => void;
}

/** The lines that are taken for members although their numbers differ. */
export function OtherNumbers({ people, others, onChange }: OtherNumbersProps): React.JSX.Element | null {
  const { t } = useTranslation();
  const asked = people.filter(({ numberOnList }) => numberOnList !== null);
  return asked.length === 0 ? null : (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.list.otherNumbers')}>
      <Text size="sm" mb="xs">
        {t('memberList.list.otherNumbersText')}
      </Text>
      <Paged items={asked}>
        {(shown) => (
          <Stack gap="sm">
            {shown.map(({ line, identity, phone, numberOnList }) => (
              <Checkbox
                key={line}
                label={t('memberList.list.isOther', {
                  line,
                  name: nameOf(identity),
                  pasted: formatPhoneNumber(phone ?? ''),
                  listed: formatPhoneNumber(numberOnList ?? ''),
                })}
                checked={others.includes(line)}
                onChange={() =>
                  onChange(others.includes(line) ? others.filter((each) => each !== line) : [...others, line])
                }
              />
            ))}
          </Stack>
        )}
      </Paged>
    </Alert>
  );
}

export function NamesakeNotice({ people }: { readonly people: readonly ComparedPerson[] }): React.JSX.Element | null {
  const { t } = useTranslation();
  const lines = people
    .filter(({ isNamesake, numberOnList }) => isNamesake && numberOnList === null)
    .map(({ line }) => line);
  return lines.length === 0 ? null : (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('memberList.list.namesakes')}>
      {t('memberList.list.namesakesText', { count: lines.length, lines: lines.join(', ') })}
    </Alert>
  );
}

function PersonRow({ person }: { readonly person: ComparedPerson }): React.JSX.Element {
  const { t } = useTranslation();
  const { identity, phone, known } = person;
  const kept = known?.phone ?? phone;
  return (
    <tr>
      <td>
        <Text fw={650} translate="no">
          <bdi>{nameOf(identity)}</bdi>
        </Text>
        {known === undefined ? null : <Text size="sm">{t('memberList.list.known')}</Text>}
      </td>
      <td data-label={t('memberList.columns.birth')}>{readableBirthDate(identity.dateOfBirth)}</td>
      <td data-label={t('memberList.columns.phone')}>
        {kept === null ? t('memberList.noPhone') : formatPhoneNumber(kept)}
      </td>
      <td data-label={t('memberList.columns.line')}>{person.line}</td>
    </tr>
  );
}

/** The people as they were understood: months in words, and numbers with their country code. */
export function PeopleTable({ people }: { readonly people: readonly ComparedPerson[] }): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <Paged items={people}>
      {(shown) => (
        <table className="admin-cases admin-members" aria-label={t('memberList.list.people')}>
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
            {shown.map((person) => (
              <PersonRow key={person.line} person={person} />
            ))}
          </tbody>
        </table>
      )}
    </Paged>
  );
}
