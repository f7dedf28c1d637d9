const OWN = 'If none of its operators did this, tell the other guardians at once.';
const PEER =
  'The Health page says who. Copies hold that guardian’s keys, so call to check that they made this change themselves. If they did not, treat their node as stolen.';

/** Messages to operators about a change to the copies of this node, or of another guardian. */
export const operatorCopiesEn = {
  'copies-setup': {
    subject: 'Your node has a new rescue sheet and a new storage',
    text: `Someone set where this node sends its copies, and which rescue sheet opens them. Copies hold the keys of this node. ${OWN}`,
  },
  'copies-sheet': {
    subject: 'Your node has a new rescue sheet',
    text: `Someone replaced the rescue sheet that opens the copies of this node. Copies hold the keys of this node. ${OWN}`,
  },
  'copies-storage': {
    subject: 'The storage for your copies was set',
    text: `Someone set where this node sends its copies. The rescue sheet is the same. Copies hold the keys of this node. ${OWN}`,
  },
  'copies-login': {
    subject: 'Your node has a new sign-in for its storage',
    text: `Someone changed the name, password or key with which this node signs in to its storage. ${OWN}`,
  },
  'copies-stop': {
    subject: 'Your node has stopped sending copies',
    text: `Someone turned off the copies of this node. Those already sent stay in the storage, but no longer count. ${OWN}`,
  },
  /** For messages in a stored queue that do not say what changed. */
  copies: {
    subject: 'The settings of your copies have changed',
    text: `Someone changed the rescue sheet or the storage of this node, or turned off its copies. Copies hold the keys of this node. ${OWN}`,
  },
  'peer-copies-setup': { subject: 'Another guardian has a new rescue sheet and a new storage', text: PEER },
  'peer-copies-sheet': { subject: 'Another guardian has a new rescue sheet', text: PEER },
  'peer-copies-storage': { subject: 'Another guardian has set the storage for their copies', text: PEER },
  'peer-copies-login': { subject: 'Another guardian has a new sign-in for their storage', text: PEER },
  'peer-copies-stop': {
    subject: 'Another guardian has stopped sending copies',
    text: 'The Health page says who, and what would still survive a fire. Call to check that they made this change themselves, and ask them to keep a downloaded share file instead.',
  },
  /** The guardian's release does not say what changed. */
  'peer-copies': {
    subject: 'Another guardian has changed the settings of their copies',
    text: `That guardian has a new rescue sheet or storage, or has stopped sending copies. ${PEER}`,
  },
};
