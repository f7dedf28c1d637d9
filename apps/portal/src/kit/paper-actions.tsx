import { Button, Group } from '@mantine/core';
import { Icon, saveFile } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

interface PaperActionsProps {
  /** Id of the element to save. */
  readonly of: string;
  readonly title: string;
  /** File name without extension. */
  readonly file: string;
}

const STYLE =
  'body{font:16px/1.5 system-ui,sans-serif;max-width:44rem;margin:2rem auto;padding:0 1rem}ol,ul{padding-left:1.5rem}' +
  'svg{max-width:22rem;width:100%;display:block}.ward-mono{font-family:monospace;overflow-wrap:anywhere}li>*{margin-right:1rem}' +
  '.ward-public li{display:inline;margin-right:.5em}.portal-sheet+.portal-sheet{margin-top:4rem;break-before:page}';

/** Serializes an element as a standalone HTML page, without scripts or external resources. */
function asDocument(id: string, title: string, language: string): string {
  const sheet = document.getElementById(id)?.innerHTML ?? '';
  const heading = document.createElement('title');
  heading.textContent = title;
  // Built as text: a parsed document would inherit this page's CSP, which forbids inline styles.
  const head = `<meta charset="utf-8">${heading.outerHTML}<style>${STYLE}</style>`;
  return `<!doctype html>\n<html lang="${language}"><head>${head}</head><body>${sheet}</body></html>\n`;
}

/** Prints a part of the page, or saves it. */
export function PaperActions({ of, title, file }: PaperActionsProps): React.JSX.Element {
  const { t, i18n } = useTranslation('later');
  return (
    <Group className="ward-no-print" gap="sm">
      <Button size="lg" leftSection={<Icon name="print" />} onClick={() => window.print()}>
        {t('kit.print')}
      </Button>
      <Button
        size="lg"
        variant="default"
        leftSection={<Icon name="download" />}
        onClick={() => saveFile(`${file}.html`, 'text/html', asDocument(of, title, i18n.language))}
      >
        {t('kit.save')}
      </Button>
    </Group>
  );
}
