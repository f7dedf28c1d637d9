/**
 * The only way in which the apps download or print. A page cannot tell whether either worked: the browsers inside other
 * apps drop both without an error. So each attempt is followed by a notice with other ways, and only the user confirms it.
 */
import { type ReactNode, useEffect, useState } from 'react';
import { type Attempt, SavingNotice } from './saving-notice.js';

/** Long enough for every browser to start the download. */
const URL_LIFETIME_MS = 60_000;

interface Download extends Omit<Attempt, 'kind' | 'file'> {
  readonly name: string;
  /** A media type. */
  readonly type: string;
  readonly content: BlobPart;
}

interface Saving {
  readonly download: (download: Download) => void;
  /** Lets the browser stream a file that may be too large for memory. */
  readonly downloadFrom: (url: string, name: string) => void;
  /** Prints the page. `text` is offered for copying instead. */
  readonly print: (text?: string) => void;
  /** Belongs under the button. Empty before the first attempt, and after the user has confirmed it. */
  readonly notice: ReactNode;
}

function startDownload(url: string, name: string): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}

export function useSaving(): Saving {
  const [last, setLast] = useState<{ readonly attempt: Attempt; readonly number: number } | null>(null);
  const show = (attempt: Attempt): void => setLast((before) => ({ attempt, number: (before?.number ?? 0) + 1 }));
  useEffect(() => {
    if (last === null || last.attempt.onConfirmed !== undefined) return undefined;
    // Once she chooses another person's letter, for example, “Share” must not send the earlier one.
    const forget = (): void => setLast(null);
    document.addEventListener('change', forget);
    return () => document.removeEventListener('change', forget);
  }, [last]);
  return {
    download({ name, type, content, ...rest }) {
      const file = new File([content], name, { type });
      const url = URL.createObjectURL(file);
      show({ kind: 'download', file, ...rest });
      startDownload(url, name);
      setTimeout(() => URL.revokeObjectURL(url), URL_LIFETIME_MS);
    },
    downloadFrom(url, name) {
      show({ kind: 'download' });
      startDownload(url, name);
    },
    print(text) {
      show({ kind: 'print', text });
      // Some embedded browsers lack the function altogether.
      if (typeof window.print === 'function') window.print();
    },
    notice: last === null ? null : <SavingNotice key={last.number} {...last.attempt} />,
  };
}
