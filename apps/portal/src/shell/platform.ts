type Browser = Pick<Navigator, 'userAgent' | 'maxTouchPoints'>;

/** iPhone or iPad, in any browser. An iPad reports itself as a Mac, but no Mac has a touch screen. */
export const isIos = ({ userAgent, maxTouchPoints }: Browser): boolean =>
  /\b(iPhone|iPad|iPod)\b/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);

/** Whether the browser runs on WebKit, which erases the data of sites that the user has not visited lately. */
export const isWebKit = (browser: Browser): boolean =>
  isIos(browser) || (browser.userAgent.includes('AppleWebKit') && !/Chrom(e|ium)\//.test(browser.userAgent));
