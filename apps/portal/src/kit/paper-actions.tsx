import { Button, Group } from '@mantine/core';
import { Icon, useSaving, markPaper } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import paperStyle from './paper.css?inline';
import './paper.css';

const PAPERS = 'portal-papers';

/** The part of a page that is printed and downloaded. */
export function Papers({ children }: { readonly children: ReactNode }): React.JSX.Element {
  return (
    <div ref={markPaper} className={PAPERS}>
      {children}
    </div>
  );
}

/** Stands in for the portal's own styles in a downloaded file. */
const FILE_STYLE =
  'body{font:16px/1.5 system-ui,sans-serif;max-width:192mm;margin:0 auto}.ward-qr{display:block;max-width:22rem;width:100%}' +
  '.ward-mono{font-family:monospace;overflow-wrap:anywhere}.ward-public ul{display:flex;flex-wrap:wrap;gap:.5em;padding:0;list-style:none}';

/** Serializes the papers as a standalone HTML page, without scripts or external resources. */
function asDocument(title: string, language: string): string {
  const sheets = document.querySelector(`.${PAPERS}`)?.innerHTML ?? '';
  const heading = document.createElement('title');
  heading.textContent = title;
  const meta = '<meta charset="utf-8"><meta name="viewport" content="width=device-width">';
  // Built as text: a parsed document would inherit this page's CSP, which forbids inline styles.
  const head = `${meta}${heading.outerHTML}<style>${FILE_STYLE}${paperStyle}</style>`;
  return `<!doctype html>\n<html lang="${language}"><head>${head}</head><body>${sheets}</body></html>\n`;
}

const asText = (): string | undefined => document.querySelector<HTMLElement>(`.${PAPERS}`)?.innerText;

/** Prints or downloads the page's {@link Papers}. `file` is a name without extension. */
export function PaperActions(props: {
  readonly title: string;
  readonly file: string;
  readonly isSecret?: boolean;
  /** Called when she prints or downloads. Browsers do not say whether that succeeded. */
  readonly onUsed: () => void;
}): React.JSX.Element {
  const { title, file, isSecret = false, onUsed } = props;
  const { t, i18n } = useTranslation('later');
  const saving = useSaving();
  const download = (): void => {
    const content = asDocument(title, i18n.language);
    saving.download({ name: `${file}.html`, type: 'text/html', content, text: asText(), isSecret });
    onUsed();
  };
  const print = (): void => {
    saving.print(asText());
    onUsed();
  };
  return (
    <Group gap="sm">
      <Button size="lg" leftSection={<Icon name="print" />} onClick={print}>
        {t('kit.print')}
      </Button>
      <Button size="lg" variant="default" leftSection={<Icon name="download" />} onClick={download}>
        {t('kit.save')}
      </Button>
      {saving.notice}
    </Group>
  );
}
