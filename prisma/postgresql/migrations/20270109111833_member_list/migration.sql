-- AlterTable
ALTER TABLE "invites" ADD COLUMN     "identity_digest" TEXT;

-- AlterTable
ALTER TABLE "owners" ADD COLUMN     "needs_slip" INTEGER;

-- CreateTable
CREATE TABLE "members" (
    "member_id" TEXT NOT NULL,
    "position" INTEGER NOT NULL,
    "name_tag" BYTEA NOT NULL,
    "sealed" BYTEA NOT NULL,
    "epoch" INTEGER NOT NULL,
    "added_at" BIGINT NOT NULL,

    CONSTRAINT "members_pkey" PRIMARY KEY ("member_id")
);

-- CreateTable
CREATE TABLE "version_invites" (
    "manifest_id" TEXT NOT NULL,
    "invite_id" TEXT NOT NULL,
    "issuer_index" INTEGER,
    "is_slip" INTEGER NOT NULL,

    CONSTRAINT "version_invites_pkey" PRIMARY KEY ("manifest_id")
);

-- CreateIndex
CREATE INDEX "members_name_tag_idx" ON "members"("name_tag");

-- CreateIndex
CREATE INDEX "version_invites_invite_id_idx" ON "version_invites"("invite_id");
