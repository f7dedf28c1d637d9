-- AlterTable
ALTER TABLE "statements" ADD COLUMN "not_before" BIGINT;
