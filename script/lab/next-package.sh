#!/usr/bin/env bash
# next-package.sh VERSION adds a copy of the package to ./target that has another version, to try an upgrade on the lab's laptop.
set -euo pipefail

packages=("$PWD"/target/dockermod_*.deb)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
dpkg-deb --raw-extract "${packages[0]}" root
sed -i "s/^Version: .*/Version: $1/" root/DEBIAN/control
jar --extract --file root/usr/lib/dockermod/dockermod.jar META-INF/build-info.properties
sed -i "s/^build.version=.*/build.version=$1/" META-INF/build-info.properties
jar --update --file root/usr/lib/dockermod/dockermod.jar META-INF/build-info.properties
dpkg-deb --root-owner-group -Zgzip -z1 --build root "${packages[0]%/*}"
