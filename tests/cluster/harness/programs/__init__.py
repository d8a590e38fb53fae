"""The programs and images that nodes need: built or downloaded once, and cached outside the checkout."""
