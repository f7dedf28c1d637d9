import { Module } from '@nestjs/common';
import { EnrolmentModule } from '../enrolment/enrolment.module.js';
import { MailModule } from '../mail/mail.module.js';
import { SyncModule } from '../sync/sync.module.js';
import { ShareFileWriter } from './share-file-writer.js';
import { ShareFilesController } from './share-files.controller.js';
import { ShareSchedule } from './share-schedule.js';

/** A guardian's copies of itself. */
@Module({
  imports: [EnrolmentModule, MailModule, SyncModule],
  controllers: [ShareFilesController],
  providers: [ShareFileWriter, ShareSchedule],
})
export class ShareFilesModule {}
