/** The built page's only script, which loads the rest. */
import './refuse-frames.js';
import { bootPage, type LoadChunk } from '@wardkeep/ui/boot';
import { showFirstScreen } from './first-screen.js';
import { isInviteLink } from './invite-preview.js';

/** The check of an invite gets a head start on React, and then waits for the guardians while React arrives. */
async function checkInviteFirst(load: LoadChunk): Promise<void> {
  if (!isInviteLink(window.location.hash)) return;
  void load('invite-check');
  await load('invite-reader');
}

void bootPage(showFirstScreen, checkInviteFirst);
