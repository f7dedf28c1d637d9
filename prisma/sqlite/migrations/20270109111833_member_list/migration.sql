-- AlterTable
ALTER TABLE "invites" ADD COLUMN "identity_digest" TEXT;

-- AlterTable
ALTER TABLE "owners" ADD COLUMN "needs_slip" INTEGER;

-- CreateTable
CREATE TABLE "members" (
    "member_id" TEXT NOT NULL PRIMARY KEY,
    "position" INTEGER NOT NULL,
    "name_tag" BLOB NOT NULL,
    "sealed" BLOB NOT NULL,
    "epoch" INTEGER NOT NULL,
    "added_at" BIGINT NOT NULL
);

-- CreateTable
CREATE TABLE "version_invites" (
    "manifest_id" TEXT NOT NULL PRIMARY KEY,
    "invite_id" TEXT NOT NULL,
    "issuer_index" INTEGER,
    "is_slip" INTEGER NOT NULL
);

-- CreateIndex
CREATE INDEX "members_name_tag_idx" ON "members"("name_tag");

-- CreateIndex
CREATE INDEX "version_invites_invite_id_idx" ON "version_invites"("invite_id");
