type Browser = Pick<Navigator, 'userAgent' | 'maxTouchPoints'>;

/** iPhone or iPad, in any browser. An iPad reports itself as a Mac, but no Mac has a touch screen. */
export const isIos = ({ userAgent, maxTouchPoints }: Browser): boolean =>
  /\b(iPhone|iPad|iPod)\b/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);

/** Whether the browser runs on WebKit, which erases the data of sites that the user has not visited lately. */
export const isWebKit = (browser: Browser): boolean =>
  isIos(browser) || (browser.userAgent.includes('AppleWebKit') && !/Chrom(e|ium)\//.test(browser.userAgent));

/** Android's web view, and the apps that name themselves. */
const EMBEDDED =
  /; wv\)|\b(FBAN|FBAV|FB_IAB|Instagram|Line|MicroMessenger|Snapchat|musical_ly|Telegram|KAKAOTALK|GSA)[/ _-]/;

/**
 * Whether this looks like a browser inside another app. It is a guess: some real browsers are built on a web view. On iOS,
 * real browsers name Safari, but an app on the Home Screen may not.
 */
export const looksEmbedded = (browser: Browser): boolean =>
  EMBEDDED.test(browser.userAgent) || (isIos(browser) && !browser.userAgent.includes('Safari/'));
