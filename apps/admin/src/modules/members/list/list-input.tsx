import { Button, FileButton, Group, Stack, Textarea } from '@mantine/core';
import { AS_TYPED, ErrorNotice, ErrorText, Form, Icon } from '@wardkeep/ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ApiError } from '../../../api/request.js';
import { readMemberList } from './read-list.js';
import { decodeList, LIST_COLUMN_LIMIT, LIST_PEOPLE_LIMIT, LIST_SIZE_LIMIT, type ListFault } from './table.js';

/** Takes a pasted list or a file, and passes on only one that has rows to read. */
export function ListInput(props: {
  readonly text: string;
  readonly onList: (text: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const [text, setText] = useState(props.text);
  const [fault, setFault] = useState<ListFault | ApiError | null>(null);
  const forgetFile = useRef<() => void>(null);
  const check = (list: string): void => {
    const read = readMemberList(list, {}, Date.now());
    if ('fault' in read) setFault(read.fault);
    else props.onList(list);
  };
  const take = (bytes: ArrayBuffer): void => {
    const decoded = decodeList(new Uint8Array(bytes));
    if ('fault' in decoded) setFault(decoded.fault);
    else check(decoded.text);
  };
  const open = (file: File | null): void => {
    void file
      ?.slice(0, LIST_SIZE_LIMIT + 1)
      .arrayBuffer()
      .then(take, (cause: unknown) => setFault(new ApiError('FILE_UNREADABLE', 0, String(cause))))
      // She may choose the same file again, after she has corrected it.
      .finally(() => forgetFile.current?.());
  };
  const refuseHuge = (event: React.ClipboardEvent): void => {
    if (event.clipboardData.getData('text/plain').length <= LIST_SIZE_LIMIT) return;
    event.preventDefault();
    setFault('too-large');
  };
  const limits = { people: LIST_PEOPLE_LIMIT, columns: LIST_COLUMN_LIMIT };
  return (
    <Form onSubmit={() => check(text)}>
      <Stack className="ward-card">
        <Textarea
          label={t('memberList.list.paste')}
          description={t('memberList.list.pasteHint', limits)}
          placeholder={t('memberList.list.example')}
          {...AS_TYPED}
          autoComplete="off"
          translate="no"
          rows={10}
          wrap="off"
          value={text}
          onPaste={refuseHuge}
          onChange={(event) => {
            setText(event.currentTarget.value);
            setFault(null);
          }}
        />
        {typeof fault === 'string' ? (
          <ErrorText>{t(`memberList.refused.${fault}`, limits)}</ErrorText>
        ) : (
          <ErrorNotice error={fault} />
        )}
        <Group gap="sm">
          <Button type="submit">{t('memberList.list.check')}</Button>
          <FileButton resetRef={forgetFile} onChange={open}>
            {(button) => (
              <Button {...button} variant="default" leftSection={<Icon name="upload" />}>
                {t('memberList.list.file')}
              </Button>
            )}
          </FileButton>
        </Group>
      </Stack>
    </Form>
  );
}
