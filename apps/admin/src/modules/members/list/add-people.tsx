import { Button, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type AddedRow, MEMBER_LIST } from '@wardkeep/operator';
import { ErrorNotice } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ApiError, call } from '../../../api/request.js';
import { nameOf, needsSlip, typedMemberOf } from '../member-facts.js';
import { ProgressLine } from '../progress-line.js';
import type { ComparedPerson } from './compare-people.js';

/** A full list refuses every further row for one reason. */
const REFUSALS_SHOWN = 5;

interface AddPeopleProps {
  readonly people: readonly ComparedPerson[];
  /** Gets the members who need a slip, and the number of rows that the node refused. */
  readonly onAdded: (memberIds: string[], refused: number) => void;
}

/** Sends a list in parts. The node adds nobody twice, so after a failure the whole list is sent again. */
export function AddPeople({ people, onAdded }: AddPeopleProps): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const [done, setDone] = useState(0);
  const add = useMutation({
    mutationFn: async (all: readonly ComparedPerson[]) => {
      const rows: AddedRow[] = [];
      for (let at = 0; at < all.length; at += MEMBER_LIST.rowsPerRequest) {
        setDone(at);
        const members = all
          .slice(at, at + MEMBER_LIST.rowsPerRequest)
          .map(({ identity, phone, known, isNamesake }) => ({
            ...typedMemberOf(known?.identity ?? identity, known?.phone ?? phone),
            // The node sees only one part of the list at a time.
            ...(isNamesake && { isNamesake }),
          }));
        rows.push(...(await call('addMembers', { body: { members } })).rows);
      }
      return {
        memberIds: rows.flatMap((row, at) => {
          const known = all[at]?.known;
          return row.outcome !== 'refused' && (known === undefined || needsSlip(known)) ? row.memberId : [];
        }),
        refusals: all.flatMap((person, at) => {
          const row = rows[at];
          return row?.outcome === 'refused' ? { person, error: new ApiError(row.code, 0, row.detail) } : [];
        }),
      };
    },
    onSettled: () => void queries.invalidateQueries({ queryKey: ['memberList'] }),
  });
  const total = people.length;
  if (add.isPending)
    return <ProgressLine text={t('memberList.list.adding', { done, total })} done={done} total={total} />;
  const { memberIds = [], refusals = [] } = add.data ?? {};
  const count = people.filter(({ known }) => known === undefined).length;
  const start = (): void =>
    add.mutate(people, { onSuccess: (added) => added.refusals.length === 0 && onAdded(added.memberIds, 0) });
  return (
    <Stack gap="sm">
      <ErrorNotice error={add.error} />
      {add.isError ? <Text>{t('memberList.list.stopped')}</Text> : null}
      {refusals.length === 0 ? null : <Text fw={600}>{t('memberList.slips.leftOut', { count: refusals.length })}</Text>}
      {refusals.slice(0, REFUSALS_SHOWN).map(({ person: { line, identity }, error }) => (
        <div key={line}>
          <Text>{t('memberList.list.lineOf', { line, name: nameOf(identity) })}</Text>
          <ErrorNotice error={error} />
        </div>
      ))}
      <div>
        <Button onClick={refusals.length === 0 ? start : () => onAdded(memberIds, refusals.length)}>
          {count === 0 || refusals.length > 0 ? t('memberList.list.toSlips') : t('memberList.list.invite', { count })}
        </Button>
      </div>
    </Stack>
  );
}
